/** The context through which screens reach the learner's notebooks. */
import { createContext, use } from 'react'
import { NotebookStorage } from '../course/notebookStorage.ts'

export const NotebookStorageContext = createContext(new NotebookStorage({ workspace: undefined }))

export function useNotebookStorage(): NotebookStorage {
  return use(NotebookStorageContext)
}
