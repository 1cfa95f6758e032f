// Measures a download.

const REPORT_INTERVAL_MS = 100;

// Reads a response to its end, and returns the size of its body. Like the numbers that `onProgress` gets meanwhile,
// that is in bytes after decompression.
export async function measure(response: Response, onProgress: (received: number) => void): Promise<number> {
  const reader = response.body!.getReader();
  let received = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const report = () => {
    timer = undefined;
    onProgress(received);
  };
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      received += chunk.value.length;
      timer ||= setTimeout(report, REPORT_INTERVAL_MS);
    }
  } finally {
    clearTimeout(timer);
  }
  return received;
}
