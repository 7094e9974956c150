/** Thrown while a course's protocol runs, if one of its definitions or results has the wrong shape. */
export class ProtocolMistake extends RangeError {}
