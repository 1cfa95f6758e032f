import { lessons } from "./lessons.mjs";

lessons(["encryption", "leader", "one-server-fails"]);
