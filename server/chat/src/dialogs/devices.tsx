import { copyText } from "@peerlink/ui/clipboard.ts";
import { ConfirmDialog, Dialog } from "@peerlink/ui/dialog.tsx";
import { date } from "@peerlink/ui/format.ts";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { polled } from "@peerlink/ui/states.tsx";
import type { SignIn } from "peerlink";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Account } from "../model/account.ts";
import { linkDevice, listDevices, signOutDevice } from "../model/devices.ts";
import { SignOutButton, signOutWarning } from "./sign-out.tsx";

const CHECK_MS = 2_000;

export function Devices({ account }: { account: Account }) {
  const { session, overlays } = useChat();

  const list = usePoll(() => listDevices(session), [useStore(overlays).dialogs.length]);
  const hasProvider = list.data?.some(({ method }) => method === "provider");
  const address = useStore(session.notifications).settings?.address;
  const askEverywhere = () =>
    overlays.open(ConfirmDialog, {
      title: "Sign out on all devices?",
      warning: address
        ? `Whoever reads the mail to ${address} may still be able to sign in. If you added that address on another device, it is removed. ${signOutWarning(true)}`
        : signOutWarning(hasProvider),
      verb: "Sign out",
      action: () => account.signOutEverywhere(),
    });
  const entry = ({ id, label, created_at, current }: SignIn) => (
    <li key={id}>
      <span class="two-lines">
        <b>
          <bdi>{label || "Unknown device"}</bdi>
        </b>
        <span>{current ? "This device" : `Signed in on ${date(created_at)}`}</span>
      </span>
      {!current && (
        <button
          class="button small"
          aria-label={`Sign out ${label}`}
          onClick={() => signOutDevice(session, id).then(list.reload, overlays.fail)}
        >
          Sign out
        </button>
      )}
    </li>
  );
  return (
    <>
      <div class="row spread divided">
        <h3>Your devices</h3>
        <button class="button small" onClick={() => overlays.open(LinkDeviceDialog, {})}>
          <Icon name="phone" />
          Link a phone
        </button>
      </div>
      {list.data && (
        <ul class="entries" aria-label="Your devices">
          {list.data.map(entry)}
        </ul>
      )}
      <div class="row end divided">
        {list.data && list.data.length > 1 && (
          <button class="button" onClick={askEverywhere}>
            Sign out everywhere
          </button>
        )}
        <SignOutButton account={account} hasProvider={hasProvider} />
      </div>
    </>
  );
}

function LinkDeviceDialog({ onClose }: { onClose: () => void }) {
  const { session, overlays } = useChat();
  const link = usePoll(() => linkDevice(session, location.origin + location.pathname), []);
  const devices = usePoll(async () => (await listDevices(session)).map(({ id }) => id), [], CHECK_MS).data;
  const before = useMemo(() => devices, [devices === undefined]);
  const isLinked = devices?.some((id) => !before?.includes(id));
  useEffect(() => {
    if (!isLinked) return;
    overlays.toast("Your other device is signed in");
    onClose();
  }, [isLinked]);
  return (
    <Dialog title="Link a phone" onClose={onClose}>
      {polled(link, (url) => (
        <>
          <p>Scan this code with your phone's camera, or open the link on any other device.</p>
          {/^(localhost|127\.|\[::1])/.test(location.hostname) && (
            <p class="note">This chat's address works only on this computer, so a phone cannot open it.</p>
          )}
          <QrCode text={url} />
          <div class="row">
            <input
              readonly
              aria-label="Link for your other device"
              value={url}
              onFocus={(event: Event) => (event.target as HTMLInputElement).select()}
            />
            <button class="button" onClick={() => copyText(url, "Link copied").then(overlays.toast)}>
              Copy
            </button>
          </div>
          <p class="muted small">
            It works once, for 15 minutes. Do not share it: anyone with this link can sign in as you.
          </p>
        </>
      ))}
    </Dialog>
  );
}

function QrCode({ text }: { text: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    // Few visits need the encoder, so it is not in the app's script. Without it, the link remains.
    import("qr-creator").then(
      ({ default: encoder }) =>
        canvas.current &&
        encoder.render(
          { text, size: 440, radius: 0, ecLevel: "M", quiet: 2, fill: "#000", background: "#fff" },
          canvas.current,
        ),
      () => {},
    );
  }, [text]);
  return <canvas ref={canvas} class="qr" role="img" aria-label="QR code of the link" />;
}
