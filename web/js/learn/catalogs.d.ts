// `cargo xtask` builds these files, and tells esbuild where they are.
declare module "catalogs/*" {
  const catalog: import("./catalog").Catalog;
  export default catalog;
}

declare module "catalogs/error-notice.json" {
  const markup: Record<import("./catalog").Lang, string>;
  export default markup;
}
