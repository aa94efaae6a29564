/** The outcomes that several checks have for a design without their subject. */
import {notApplicable} from './_outcome.ts';

export const NO_CEPH = notApplicable('The design has no Ceph.');
export const NO_SPREAD_CEPH = notApplicable('The design has no Ceph with OSDs on several nodes.');
export const NOT_STRETCHED = notApplicable('The design has no Ceph in stretch mode.');
export const NO_SHARED_STORAGE = notApplicable('The design has no shared storage.');
export const NO_STORAGE_TRAFFIC = notApplicable('No storage traffic crosses the network.');
export const NO_QDEVICE = notApplicable('The design has no QDevice.');
export const NO_WATCHDOG = notApplicable('No watchdog resets nodes of this design.');
export const NO_MOVED_GUESTS = notApplicable('The cluster moves no guests of this design.');
export const NO_LEASES = notApplicable('No guest runs under a lease.');
