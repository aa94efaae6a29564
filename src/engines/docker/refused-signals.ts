/**
 * Explains why the processes of one container may not signal each other. With `kernel.apparmor_restrict_unprivileged_unconfined=1`, a
 * kernel may stack a container's AppArmor label, and Docker's profile allowed only the plain one until 29.10.1 (moby/profiles, pull
 * request 58). The label stays stacked after that fix, so it is only the explanation, and a refused signal is the proof.
 */
import type {Lack} from '../interface/engine.types.ts';

/** A shell command that prints its own security label, if it has one. */
export const PRINT_LABEL =
	'{ cat /proc/self/attr/apparmor/current || cat /proc/self/attr/current; } 2>/dev/null';

export function explainRefusal(printedLabel: string): Pick<Lack, 'why' | 'remedy'> {
	const [label = ''] = printedLabel.split(/[\s\0]/);
	return label.includes('//&')
		? {
				why: `AppArmor gives containers the stacked label ${label}, and Docker’s profile then keeps their processes from signalling each other.`,
				remedy:
					'Update Docker to 29.10.1 or later. Until then, `sudo sysctl -w kernel.apparmor_restrict_unprivileged_unconfined=0` ' +
					'on the Docker host avoids the stacking, but turns that protection off for the whole host.',
			}
		: {
				why: 'the Docker host keeps the processes of a container from signalling each other.',
				remedy:
					'Look in its kernel log for a denial by AppArmor, SELinux or seccomp, or use `--engine simulator`.',
			};
}
