// The dialogs and views that most visits never open. They are one script, because each further one splits the app's own script
// into more parts.

export * from "../views/search.tsx";
export * from "./channel-forms.tsx";
export * from "./members.tsx";
export * from "./notifications.tsx";
export * from "./settings.tsx";
