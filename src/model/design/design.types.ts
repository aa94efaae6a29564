/** The design document as written: quantities are still text, presets are still names (see src/model/network for what they mean). */
import type * as z from 'zod';
import type {arraySchema} from './schema/arrays.ts';
import type {designSchema} from './schema/design.ts';
import type {interfaceSchema} from './schema/interfaces.ts';
import type {overlaySchema} from './schema/overlays.ts';
import type {cableSchema, providerSchema, serverSchema, uplinkSchema} from './schema/hardware.ts';
import type {switchSchema} from './schema/switches.ts';
import type {floatingAddressSchema, serviceSchema} from './schema/services.ts';
import type {stackSchema} from './schema/stack.ts';

export type DesignSpec = z.infer<typeof designSchema>;
export type ArraySpec = z.infer<typeof arraySchema>;
export type ProviderSpec = z.infer<typeof providerSchema>;
export type InterfaceSpec = z.infer<typeof interfaceSchema>;
export type ServerSpec = z.infer<typeof serverSchema>;
export type SwitchSpec = z.infer<typeof switchSchema>;
export type CableSpec = z.infer<typeof cableSchema>;
export type UplinkSpec = z.infer<typeof uplinkSchema>;
export type OverlaySpec = z.infer<typeof overlaySchema>;
export type StackSpec = z.infer<typeof stackSchema>;
export type FloatingAddressSpec = z.infer<typeof floatingAddressSchema>;
export type ServiceSpec = z.infer<typeof serviceSchema>;
