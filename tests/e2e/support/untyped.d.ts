// Packages without type declarations.

declare module "gifenc";
declare module "pngjs";
