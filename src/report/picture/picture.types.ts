/** The topology picture: what is drawn (`Diagram`) and where it stands (`PictureLayout`). All lengths are CSS pixels. */
import type {Cable, Device} from '../../model/network/network.types.ts';
import type {ICON_ELEMENTS} from './icon-elements.ts';

export type Icon = keyof typeof ICON_ELEMENTS;
export type Point = {readonly x: number; readonly y: number};
export type Rectangle = Point & {readonly width: number; readonly height: number};

/** One entry of the legend: the cables or tunnels that carry the same traffic. */
export type LegendEntry = {
	/** The entry's position in the legend. */
	readonly index: number;
	/** An index into `NETWORK_COLOURS`. */
	readonly colour: number;
	readonly name: string;
	readonly subnets: readonly string[];
	readonly isTunnel: boolean;
	/** The usual label of its cables, such as `25G`, if that is shown in the legend and not on each cable. */
	readonly label?: string;
};

/** One device, or several servers with the same wiring. */
export type DeviceBox = {
	readonly id: string;
	readonly devices: readonly [Device, ...Device[]];
	readonly name: string;
	readonly icon: Icon;
	readonly details: readonly string[];
	/** It is a controller of an array, or a server that holds the others' disks. */
	readonly isStorage: boolean;
	/** The power feeds and other shared risks that it depends on. */
	readonly risks: readonly Risk[];
	/** Whether the guests' users come in here, by the design's word or by a guess. */
	readonly users: 'stated' | 'assumed' | null;
};

/** A power feed or another shared risk. Its dependants are marked with its letter, since lines to them would look like cables. */
export type Risk = {
	/** The id of the risk's failure domain. */
	readonly id: string;
	readonly letter: string;
	readonly icon: Icon;
	readonly title: string;
	readonly devices: readonly string[];
	readonly cables: readonly string[];
};

/**
 * Boxes in one frame: the controllers of an array, or switches that bonds treat as one (an MLAG pair, a stack, or the two ends of
 * an active-backup bond).
 */
export type BoxGroup = {
	/** The group's id. An array has the id of its chassis' failure domain. */
	readonly id: string;
	readonly kind: 'switches' | 'array';
	readonly title: string;
	readonly members: readonly string[];
};

/** A cable, bond or tunnel between two boxes or switch groups. At a box of several servers, one link stands for that of each server. */
export type Link = {
	readonly from: string;
	readonly to: string;
	readonly cables: readonly Cable[];
	/** Indices into the tunnels of all overlays, in the network's order. */
	readonly tunnels: readonly number[];
	readonly overlay: string | null;
	/** The legend's entry for its traffic, or `null` for a link between switches, which carries all their networks. */
	readonly network: LegendEntry | null;
	readonly isBond: boolean;
	readonly label: string;
	/** Links with the same key run along one line and branch off it; `null`: it runs alone. */
	readonly bus: string | null;
};

export type Diagram = {
	readonly boxes: readonly DeviceBox[];
	readonly groups: readonly BoxGroup[];
	readonly risks: readonly Risk[];
	/** The ids of the switches that are drawn below the single row of servers. With `null`, all switches are above, and the servers' rows may wrap. */
	readonly lower: ReadonlySet<string> | null;
	readonly links: readonly Link[];
	readonly legend: readonly LegendEntry[];
};

export type PictureLine = Link & {
	/** The line's points, from `from` to `to`. */
	readonly points: readonly Point[];
	/** The part that it shares with no other line: where to click and to mark it. Empty in a mesh of tunnels. */
	readonly unsharedPoints: readonly Point[];
};

/** A text in the picture. Its point is the middle of its baseline. */
export type Label = Point & {readonly text: string; readonly network: LegendEntry | null};

export type PictureLayout = {
	readonly view: Rectangle;
	readonly sites: readonly (Rectangle & {readonly id: string; readonly title: string})[];
	readonly groups: readonly (Rectangle & BoxGroup)[];
	readonly risks: readonly (Rectangle & Risk)[];
	/** Whether each site has its servers in one row, between its switches. */
	readonly isOneRow: boolean;
	readonly boxes: readonly (Rectangle & DeviceBox)[];
	readonly lines: readonly PictureLine[];
	/** The stretches that several lines share, each with the first of its links. */
	readonly buses: readonly (Link & {readonly points: readonly Point[]})[];
	readonly labels: readonly Label[];
	readonly legend: readonly LegendEntry[];
	/** The box of each device and the line of each cable, by id. Several ids may share one shape. */
	readonly devices: ReadonlyMap<string, Rectangle & DeviceBox>;
	readonly cables: ReadonlyMap<string, PictureLine>;
};

export type PictureOptions = {
	/** `overview` folds identical servers and draws a bond as one line; `every-part` has each server and cable by itself. */
	readonly detail: 'overview' | 'every-part';
	/** Rows wrap to stay within this. */
	readonly width: number;
	/** The size of the boxes. By default each is as large as its text needs. */
	readonly boxWidth?: number;
	readonly boxHeight?: (device: Device) => number;
	/** Height to spare, which makes the cables between the rows longer. */
	readonly spareHeight?: number;
	/** Returns a cable's label, which is shown in place of speed, delay and loss. */
	readonly labelOf?: (cable: Cable) => string;
	/** Ids of servers that are never folded with unmarked ones, and of shared risks that are always shown. */
	readonly marked?: ReadonlySet<string>;
	/** Leaves out the power feeds and other shared risks. */
	readonly hidesRisks?: boolean;
};
