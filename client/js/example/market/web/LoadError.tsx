export function LoadError({
  what,
  error,
  onRetry,
}: {
  what: string;
  error?: Error;
  onRetry: () => void;
}) {
  if (!error) return null;
  return (
    <p className="load-error" role="alert">
      {what} could not be loaded: {error.message}{" "}
      <button onClick={onRetry}>Retry</button>
    </p>
  );
}
