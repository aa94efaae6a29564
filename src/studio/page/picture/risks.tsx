/** Power feeds and other shared risks. While breaking, a click makes one fail. */
import {letterShapes, riskShapes} from '../../../report/picture/shapes.ts';
import {listStepsOfFailure} from '../../play/failure-modes.ts';
import {isInForce, toggleFailureMode} from '../visitor-actions.ts';
import {mode, type DrawnDesign} from '../store.ts';
import {buttonProps} from './button.ts';
import {Shapes} from './shapes.tsx';

export function Risks({drawn: {network, plan}}: {readonly drawn: DrawnDesign}) {
	return (
		<>
			<g aria-hidden="true">
				<Shapes of={letterShapes(plan)} />
			</g>
			{plan.risks.map(risk => {
				const way = {title: risk.title, harms: listStepsOfFailure(network, risk.id)};
				const canFail = mode.value === 'break' && way.harms.length > 0;
				const hasFailed = canFail && isInForce(way);
				return (
					<g
						key={risk.id}
						class={`risk-box ${hasFailed ? 'failed' : ''}`}
						aria-label={`${risk.letter} ${risk.title}: ${hasFailed ? 'failed' : 'works'}`}
						{...(canFail ? buttonProps(() => toggleFailureMode(way)) : {role: 'img'})}
					>
						<Shapes of={riskShapes(risk)} />
					</g>
				);
			})}
		</>
	);
}
