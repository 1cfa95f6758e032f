// Shows where a dragged file will go. A drop zone is an element whose `data-drop` attribute holds the hint, and whose
// own handler reads the file (web/src/actions/upload.rs).

const hasFiles = (e: DragEvent) => !!e.dataTransfer?.types.includes("Files");

// Returns the innermost zone under the pointer. There is none while a dialog waits for the user.
const zoneOf = ({ target }: DragEvent) =>
  target instanceof Element && !target.closest("dialog") ? target.closest<HTMLElement>("[data-drop]") : null;

// Outlines the zone under a dragged file, and keeps the browser from navigating to a dropped one.
export function watchFileDrags() {
  const outline = Object.assign(document.createElement("div"), { className: "drop-hint" });
  const hint = outline.appendChild(document.createElement("p"));
  const onDragOver = (e: DragEvent) => {
    if (!hasFiles(e)) return;
    e.preventDefault();
    const zone = zoneOf(e);
    e.dataTransfer!.dropEffect = zone ? "copy" : "none";
    if (!zone) return outline.remove();
    const { left, top, width, height } = zone.getBoundingClientRect();
    Object.assign(outline.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
    hint.textContent = zone.dataset.drop!;
    if (!outline.isConnected) document.body.append(outline);
  };
  const onDrop = (e: DragEvent) => {
    outline.remove();
    if (!hasFiles(e)) return;
    e.preventDefault();
    if (!zoneOf(e)) e.stopPropagation();
  };
  addEventListener("dragover", onDragOver, { capture: true });
  addEventListener("dragleave", () => outline.remove(), { capture: true });
  addEventListener("drop", onDrop, { capture: true });
}
