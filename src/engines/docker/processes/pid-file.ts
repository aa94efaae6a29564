/** Returns the file with the pid to which the lab sends a daemon's signals. A daemon that forks a worker, as keepalived does, writes the worker's. */
export const pidFileOf = (name: string): string => `/run/ringproof-${name.replace(':', '-')}.pid`;
