// The other doctors who hold a licence now, for a doctor who has to pick one.
import { directory, doctorName, doctorSpeciality, listedDoctor } from "../names.ts";
import { locale } from "../words/language.ts";

export interface Colleague {
  doctor: string; // the whole identity
  name: string;
  speciality: string;
  hospital: string; // the whole identity, too
}

// Lists them by name, those of the doctor's own hospital first. The page is drawn anew when they change.
export function useColleagues(): Colleague[] {
  const own = listedDoctor(directory.identity)?.hospital;
  const isOwn = (one: Colleague) => Number(one.hospital === own);
  const { compare } = new Intl.Collator(locale());
  return directory.doctors
    .filter((one) => one.doctor !== directory.identity && one.licensed_until > Date.now())
    .map(({ doctor, hospital }) => ({ doctor, name: doctorName(doctor), speciality: doctorSpeciality(doctor), hospital }))
    .sort((a, b) => isOwn(b) - isOwn(a) || compare(a.name, b.name));
}
