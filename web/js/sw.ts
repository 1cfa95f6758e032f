// The service worker caches this build for offline use. File names contain a content hash, so cached files are never
// stale; only index.html is fetched from the network first.

import { SHARED_NAME, siteName } from "./site";

declare const self: ServiceWorkerGlobalScope;

// Defined by `cargo xtask build`: the hashed files in dist/.
declare const ASSETS: string[];
const FILES = [...ASSETS, "./"];
// Like index.html, it has the same name in every build.
const SCHEMA = "lesson.schema.json";
// worker/download.ts adds the engine to this cache.
const CACHE = siteName(self.location.href);

self.addEventListener("install", (e) => {
  e.waitUntil(
    (async () => {
      const cache = await caches.open(CACHE);
      const have = new Set((await cache.keys()).map((r) => r.url));
      const wanted = FILES.map((f) => new URL(f, self.registration.scope).href);
      // index.html has the same name in every build, so replace it only after its assets are cached.
      await Promise.all(
        wanted.filter((url) => url !== self.registration.scope && !have.has(url)).map((url) => cache.add(url)),
      );
      for (const name of [SCHEMA, "./"])
        await cache.add(new Request(new URL(name, self.registration.scope), { cache: "reload" }));
    })(),
  );
});

// A new build activates, and deletes the old files, only when no tab uses the previous build.
self.addEventListener("activate", (e) => {
  e.waitUntil(
    (async () => {
      const cache = await caches.open(CACHE);
      const wanted = new Set(FILES.map((f) => new URL(f, self.registration.scope).href));
      for (const request of await cache.keys()) if (!wanted.has(request.url)) await cache.delete(request);
      // Earlier versions had one cache for all copies on an origin.
      if (await caches.has(SHARED_NAME)) {
        const shared = await caches.open(SHARED_NAME);
        for (const request of await shared.keys()) if (siteName(request.url) === CACHE) await shared.delete(request);
      }
      await self.clients.claim();
    })(),
  );
});

self.addEventListener("fetch", (e) => {
  const url = new URL(e.request.url);
  if (e.request.method !== "GET" || url.origin !== self.location.origin) return;
  e.respondWith(
    (async () => {
      const cache = await caches.open(CACHE);
      if (e.request.mode === "navigate") {
        try {
          return await fetch(e.request);
        } catch {
          // The static pages are not cached, because Learn has the same answers.
          const { scope } = self.registration;
          const [, lang, answer = ""] = url.href.slice(scope.length).match(/^learn\/(\w+)\/(?:([\w-]+)\/)?/) ?? [];
          if (lang) return Response.redirect(`${scope}#learn=${answer}&lang=${lang}`);
          // A file that is not cached, such as etcdscope.html, must fail instead of being replaced by the page.
          return (await cache.match(url.origin + url.pathname.replace(/\/index\.html$/, "/"))) ?? Response.error();
        }
      }
      return (await cache.match(e.request, { ignoreVary: true })) ?? fetch(e.request);
    })(),
  );
});
