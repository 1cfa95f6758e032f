// Packages without type declarations.

declare module "pngjs";
