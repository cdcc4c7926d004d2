/** How large a published package may be, in thousands of bytes. Raise a limit when there is a reason, and say it in the commit. */
export const SIZE_LIMITS: Readonly<Record<string, { readonly packedKb: number; readonly unpackedKb: number }>> = {
  '@holdfast/contract': { packedKb: 72, unpackedKb: 260 },
  '@holdfast/core': { packedKb: 450, unpackedKb: 1820 },
  '@holdfast/testing': { packedKb: 95, unpackedKb: 400 },
  '@holdfast/sql-store': { packedKb: 68, unpackedKb: 260 },
  '@holdfast/store-postgres': { packedKb: 60, unpackedKb: 235 },
  '@holdfast/store-mysql': { packedKb: 65, unpackedKb: 245 },
  '@holdfast/nestjs': { packedKb: 135, unpackedKb: 540 },
  '@holdfast/dashboard': { packedKb: 240, unpackedKb: 800 },
  holdfast: { packedKb: 80, unpackedKb: 300 },
};

/** What the dashboard loads before it shows anything, gzipped: docs/dashboard.md. */
export const FIRST_LOAD_LIMITS = { scriptKb: 170, styleKb: 15 };
