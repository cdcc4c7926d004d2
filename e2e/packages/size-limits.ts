/**
 * Size limits of the published packages, in kB (1,000 bytes). If you raise one, give the reason in the commit message.
 */
export const SIZE_LIMITS: Readonly<Record<string, { readonly packedKb: number; readonly unpackedKb: number }>> = {
  '@holdfast/contract': { packedKb: 205, unpackedKb: 810 },
  '@holdfast/core': { packedKb: 1000, unpackedKb: 4080 },
  '@holdfast/testing': { packedKb: 175, unpackedKb: 765 },
  '@holdfast/sql-store': { packedKb: 195, unpackedKb: 750 },
  '@holdfast/store-postgres': { packedKb: 125, unpackedKb: 490 },
  '@holdfast/store-mysql': { packedKb: 140, unpackedKb: 550 },
  '@holdfast/nestjs': { packedKb: 325, unpackedKb: 1350 },
  '@holdfast/dashboard': { packedKb: 290, unpackedKb: 935 },
  holdfast: { packedKb: 120, unpackedKb: 450 },
};

/** Gzipped size limits of the dashboard's initial load. */
export const FIRST_LOAD_LIMITS = { scriptKb: 170, styleKb: 15 };
