import {openLongRoom} from './room.ts';

await openLongRoom();
