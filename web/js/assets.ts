// Locates the files of this build. The site has a <link> for each, and the single file has them in memory.

// "single-file" exists only after `cargo xtask build --single-file`.
export type AssetId =
  "boot-js" | "page-js" | "page-wasm" | "worker-js" | "engine-wasm" | "lessons-json" | "licenses" | "single-file";

export type EmbeddedAssets = Partial<Record<AssetId, { blob: Blob; url: string }>>;

// Set by single-file.ts, and undefined on a site.
export const embedded = (globalThis as { etcdscopeAssets?: EmbeddedAssets }).etcdscopeAssets;

// Returns the URL of an asset, if this build embeds it or links to it.
export const assetUrl = (id: AssetId): string | undefined =>
  embedded ? embedded[id]?.url : document.querySelector<HTMLLinkElement>(`link#${id}`)?.href;
