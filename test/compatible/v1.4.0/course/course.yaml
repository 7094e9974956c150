title: "Course"
id: course-50ud
shuffle: true
strict: true
rules: 5
lessons:
  - coupons
