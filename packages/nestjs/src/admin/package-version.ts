import manifest from '@holdfast/nestjs/package.json' with { type: 'json' };

/** The installed version of @holdfast/nestjs. */
export const PACKAGE_VERSION: string = manifest.version;
