/** Helpers for the checks of rules that Proxmox or Ceph has written down: whether a rule applies, and how severe it is to break it. */
import type {Network} from '../../model/network/network.types.ts';
import {hasHaManager} from '../../model/network/queries/moved-guests.ts';
import type {CheckOutcome} from './check.types.ts';
import {notApplicable} from './_outcome.ts';
import {isForHome} from './_network.ts';

export const NOT_PROXMOX = notApplicable('The design has no Proxmox VE cluster.');

export const isProxmox = ({cluster}: Network): boolean => hasHaManager(cluster?.preset ?? '');

/** Makes a failed check a note, which changes neither the verdict nor the score. */
export const asNote = (outcome: CheckOutcome): CheckOutcome => ({...outcome, isNote: true});

/** For a flaw that only makes a cluster slow or wasteful: it becomes a note in a home design, and stays a risk in any other. */
export const noteAtHome = (network: Network, outcome: CheckOutcome): CheckOutcome =>
	isForHome(network) ? asNote(outcome) : outcome;
