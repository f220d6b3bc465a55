// Draws one of later_pages.tsx once its script has loaded.
import { laterFrom } from "../parts/later.tsx";

export const Later = laterFrom(() => import("./later_pages.tsx"));
