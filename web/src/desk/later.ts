// Draws what later_pages.tsx has, once it has loaded.
import { laterFrom } from "../parts/later.tsx";

export const Later = laterFrom(() => import("./later_pages.tsx"));
