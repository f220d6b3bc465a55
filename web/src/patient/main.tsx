// The patient's pages, as the program on her computer serves them.
import "./style.css";
import { start } from "../parts/index.ts";
import * as later from "./later_pages.tsx";
import { PatientPages } from "./pages.tsx";

start(() => <PatientPages later={later} />);
