// What the gateway that served this page tells anyone about the hospitals. It needs no keys.
import { useEffect, useState } from "preact/hooks";
import { language } from "./words/language.ts";

type Bilingual<Text> = Record<"en" | "zh", Text>;

interface PublicProfiles {
  hospital: string; // whose gateway this is
  hospitals: Record<string, { name?: Bilingual<string>; telephone?: string }>;
  privacy_notice: Bilingual<string[]>;
}

export function usePublicProfiles() {
  const [profiles, setProfiles] = useState<PublicProfiles>();
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    fetch("/chain/hospitals.json")
      .then((response) => (response.ok ? response.json().then(setProfiles) : setFailed(true)))
      .catch(() => setFailed(true));
  }, []);
  const nameOf = (hospital: string) => profiles?.hospitals[hospital]?.name?.[language()] || hospital;
  return { profiles, hasFailed, nameOf };
}
