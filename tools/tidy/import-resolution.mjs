// How dependency-cruiser resolves imports. It accepts these options only in webpack's format.
export default {
  resolve: {
    // Packages are left unresolved and matched by name, so the rules need no build.
    modules: [],
    extensionAlias: { '.js': ['.ts', '.tsx', '.js'] },
  },
};
