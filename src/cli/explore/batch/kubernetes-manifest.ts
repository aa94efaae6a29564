/** The objects that Kubernetes is given for a search: the design, and an indexed Job with a pod for each part. */
import type {Job} from 'kubernetes-types/batch/v1.js';
import type {ConfigMap, PodSpec} from 'kubernetes-types/core/v1.js';

export type SearchJob = {
	readonly name: string;
	readonly image: string;
	readonly parts: number;
	readonly design: {readonly file: string; readonly text: string};
	/** The command line that searches one part and writes into /parts. */
	readonly command: string;
};

/** The files by which a pod signals that its part is done, and learns that its answers have been fetched. */
const ANSWERED = '/parts/answered';
export const FETCHED = '/parts/fetched';

/** The lowest exit code that means an error and not a finding. */
export const FAILURE_CODE = 64;

export function searchManifest({name, image, parts, design, command}: SearchJob): string {
	const labels = {'app.kubernetes.io/name': 'ringproof'};
	const configMap: ConfigMap = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: {name, labels},
		data: {[design.file]: design.text},
	};
	const job: Job = {
		apiVersion: 'batch/v1',
		kind: 'Job',
		metadata: {name, labels},
		spec: {
			completions: parts,
			parallelism: parts,
			completionMode: 'Indexed',
			backoffLimit: 2 * parts,
			ttlSecondsAfterFinished: 3600,
			template: {metadata: {labels}, spec: podSpec({name, image, parts, command})},
		},
	};
	return JSON.stringify({apiVersion: 'v1', kind: 'List', items: [configMap, job]}, null, '\t');
}

/** The pod searches its part, becomes ready, and waits for its answers to be fetched. A restarted container resumes from the journal in the pod's volume. */
function podSpec({name, image, parts, command}: Omit<SearchJob, 'design'>): PodSpec {
	const script = [
		`${command}; code=$?`,
		`[ $code -lt ${FAILURE_CODE} ] || exit $code`,
		`touch ${ANSWERED}`,
		// It waits for an hour at most, since the command that submitted the job may have ended.
		`for second in $(seq 3600); do [ ! -e ${FETCHED} ] || exit 0; sleep 1; done`,
	].join('\n');
	return {
		restartPolicy: 'OnFailure',
		automountServiceAccountToken: false,
		// What namespaces of the level `restricted` ask for.
		securityContext: {
			runAsNonRoot: true,
			runAsUser: 65_534,
			seccompProfile: {type: 'RuntimeDefault'},
		},
		containers: [
			{
				name: 'search',
				image,
				command: ['sh', '-c', script],
				workingDir: '/design',
				env: [{name: 'RINGPROOF_SHARDS', value: String(parts)}],
				resources: {requests: {cpu: '1', memory: '1Gi'}},
				readinessProbe: {exec: {command: ['test', '-e', ANSWERED]}, periodSeconds: 2},
				terminationMessagePolicy: 'FallbackToLogsOnError',
				securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: ['ALL']}},
				volumeMounts: [
					{name: 'design', mountPath: '/design'},
					{name: 'parts', mountPath: '/parts'},
				],
			},
		],
		volumes: [
			{name: 'design', configMap: {name}},
			{name: 'parts', emptyDir: {}},
		],
	};
}
