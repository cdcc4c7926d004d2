/** A failure that the user can fix. It is printed without a stack trace. */
export class InstallError extends Error {}
