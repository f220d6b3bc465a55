// Who works at the console, and what their role allows. The server enforces the role; pages only leave out what it would refuse.
import { useEffect, useState } from "preact/hooks";
import { type Me, me } from "../api.ts";
import { useConnection } from "../live.ts";

let known: Me | undefined;
let asking: Promise<Me> | undefined;

// Returns nothing until the server has answered.
export function useAccount(): Me | undefined {
  const [account, setAccount] = useState(known);
  const connection = useConnection();
  useEffect(() => {
    asking ??= me();
    asking.then(
      (answer) => {
        known = answer;
        setAccount(answer);
      },
      () => {
        asking = undefined;
      },
    );
  }, [connection]);
  return account;
}

export function useMayChange(): boolean {
  const account = useAccount();
  return !!account && !account.read_only;
}
