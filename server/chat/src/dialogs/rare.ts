// The dialogs that most visits never open. They are one script, because each further one splits the app's own script
// into more parts.

export * from "./channel-forms.tsx";
export * from "./members.tsx";
export * from "./settings.tsx";
