/** The dialogs of the header and the start page, which load after the first view. */
import {lazy} from '../lazy.tsx';

export const NewClusterDialog = lazy(async () => (await import('./new-cluster.tsx')).NewCluster);
export const OpenDialog = lazy(async () => (await import('./open.tsx')).Open);
export const CompareDialog = lazy(async () => (await import('./compare.tsx')).Compare);
export const ShareDialog = lazy(async () => (await import('./share.tsx')).Share);
