/** Examples: `0.4 s`, `12.3 s`, `2 m 05 s`, `1 h 02 m`. */
export const durationText = (durationMs: number): string => {
  if (durationMs < 59_950) return `${(durationMs / 1000).toFixed(1)} s`;
  const seconds = Math.round(durationMs / 1000);
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return hours > 0 ? `${hours} h ${twoDigits(minutes)} m` : `${minutes} m ${twoDigits(seconds % 60)} s`;
};
const twoDigits = (value: number): string => String(value).padStart(2, '0');
