import {readFileSync} from 'node:fs';
import test from 'ava';
import {zipSync} from 'fflate';
import {readGuestList} from '../../../src/app/init/guest-list.ts';
import {EXIT, RingproofError} from '../../../src/core/errors.ts';

const GUESTS = [
	{name: 'db', memoryMib: 16 * 1024, cpuCores: 4, diskMib: 100 * 1024},
	{name: 'web', memoryMib: 1.5 * 1024, cpuCores: 2, diskMib: 2048 * 1024},
];

const fixture = (name: string) => readFileSync(`test/fixtures/guest-lists/${name}`);

const lines = (...texts: readonly string[]): string => texts.join('\n');

const RESOURCES = [
	{id: 'node/pve1', maxcpu: 32, maxmem: 2 ** 38, status: 'online'},
	{
		id: 'qemu/100',
		name: 'db',
		cpu: 0.03,
		maxcpu: 4,
		disk: 0,
		maxdisk: 100 * 2 ** 30,
		mem: 2 ** 30,
		maxmem: 16 * 2 ** 30,
		status: 'running',
	},
	{
		id: 'lxc/101',
		name: 'web',
		cpu: 0.5,
		maxcpu: 2,
		disk: 2 ** 30,
		maxdisk: 2 * 2 ** 40,
		mem: 2 ** 29,
		maxmem: 1.5 * 2 ** 30,
		status: 'running',
	},
];

const SAME_GUESTS = {
	RVTools:
		'VM,Powerstate,CPUs,Memory,Active Memory,Disks,Total disk capacity MiB,Provisioned MiB\n' +
		'db,poweredOn,4,16384,100,1,102400,118784\nweb,poweredOn,2,1536,100,2,2097152,2098688',
	'an older RVTools':
		'VM,Powerstate,CPUs,Memory,Provisioned MB\ndb,poweredOn,4,"16,384","102,400"\nweb,poweredOn,2,"1,536","2,097,152"',
	'RVTools in German, below a title':
		'Export, 5. Januar\n\nVM;Powerstate;CPUs;Memory;Provisioned MiB\r\ndb;poweredOn;4;16.384;102.400\r\nweb;poweredOn;2;1.536;2.097.152\r\n;;;;\r\n',
	'the internal names of RVTools':
		'vInfoVMName,vInfoPowerstate,vInfoCPUs,vInfoMemory,vInfoProvisioned\ndb,poweredOn,4,16384,102400\nweb,poweredOn,2,1536,2097152',
	vCenter:
		'Name,State,Status,Provisioned Space,Host Mem,Memory Size,CPUs\n' +
		'db,Powered On,Normal,100 GB,3 GB,16 GB,4\nweb,Powered On,Normal,2 TB,1 GB,"1,536 MB",2',
	PowerCLI:
		'#TYPE Selected.VirtualMachineImpl\n"Name","NumCpu","MemoryGB","ProvisionedSpaceGB"\n"db","4","16","100"\n"web","2","1,5","2048"',
	'Hyper-V':
		`Name\tState\tProcessorCount\tMemoryAssigned\tDisk\ndb\tRunning\t4\t${16 * 2 ** 30}\t${100 * 2 ** 30}\n` +
		`web\tRunning\t2\t${1.5 * 2 ** 30}\t${2 * 2 ** 40}`,
	'a German sheet':
		'Server;Kerne;Arbeitsspeicher in GB;Festplatte (GB)\ndb;4;16;100\nweb;2;1,5;2.048\nSumme;6;17,5;2.148',
	'a French sheet':
		'Nom;vCPU;Mémoire (Mo);Disque (Go)\ndb;4;16\u202F384;100\nweb;2;1\u00A0536;2 048',
	Markdown:
		'| Name | Cores | RAM | Disk |\n| --- | --: | --- | --- |\n| db | 4 | 16G | 100G |\n| `web` | 2 | **1.5G** | 2T |',
	'the JSON of pvesh': JSON.stringify(RESOURCES),
	'the API of Proxmox VE': JSON.stringify({data: RESOURCES}),
	'the table of pvesh': lines(
		'root@pve1:~# pvesh get /cluster/resources --type vm',
		'┌──────────┬───────┬──────────┬──────┬────────┬────────────┬───────────┬──────┬─────────┐',
		'│ id       │   cpu │     disk │ lock │ maxcpu │    maxdisk │    maxmem │ name │ status  │',
		'╞══════════╪═══════╪══════════╪══════╪════════╪════════════╪═══════════╪══════╪═════════╡',
		'│ qemu/100 │ 2.93% │   0.00 B │      │      4 │ 100.00 GiB │ 16.00 GiB │ db   │ running │',
		'├──────────┼───────┼──────────┼──────┼────────┼────────────┼───────────┼──────┼─────────┤',
		'│ lxc/101  │ 1.50% │ 1.20 GiB │      │      2 │   2.00 TiB │  1.50 GiB │ web  │ running │',
		'└──────────┴───────┴──────────┴──────┴────────┴────────────┴───────────┴──────┴─────────┘',
		'root@pve1:~#',
	),
	'pvesh without borders': lines(
		'id         cpu     disk lock maxcpu    maxdisk    maxmem name status',
		'qemu/100 2.93%   0.00 B           4 100.00 GiB 16.00 GiB db   running',
		'lxc/101  1.50% 1.20 GiB           2   2.00 TiB  1.50 GiB web  running',
	),
	'two tables of PowerShell': lines(
		'PS C:\\> Get-VM db',
		'',
		'Name PowerState Num CPUs MemoryGB ProvisionedSpaceGB',
		'---- ---------- -------- -------- ------------------',
		'db   PoweredOn  4        16.000                  100',
		'',
		'Name        PowerState Num CPUs MemoryGB ProvisionedSpaceGB',
		'----        ---------- -------- -------- ------------------',
		'web         PoweredOn  2        1.500                  2048',
		'Old Filer 2 PoweredOff 2        8.000                    10',
	),
	'Hyper-V with dynamic memory':
		'Name,ProcessorCount,MemoryAssigned (MB),MemoryStartup (MB),Disk GB\ndb,4,16384,4096,100\nweb,2,700,1536,2048',
	'a sheet that also names the hosts':
		'Server,Hostname,# CPUs,RAM GB,Disk GB\nesx1,db,4,16,100\nesx1,web,2,1.5,2048',
	'a cloud’s inventory':
		'VM Instance Name,Machine Status,vCPU,RAM (GB),Hostname,Disk GB\n' +
		'db,✅ Running,4,16,None,100\nold,■ Stopped,2,1,None,10\nweb,✅ Running,2,1.5,None,2048',
	'a list for Hyper-V':
		'Name,DiskCapacityInGB,CPUNb,StartupRAMinMB,MinimumRAMinMB\ndb,100,4,16384,512\nweb,2048,2,1536,512',
	'a workbook': fixture('rvtools.xlsx'),
};

for (const [source, content] of Object.entries(SAME_GUESTS)) {
	test(`guests are read from ${source}`, async t => {
		t.deepEqual((await readGuestList(content)).guests, GUESTS);
	});
}

test('the output of qm list may come from several nodes, and a disk of 0 is not known', async t => {
	const head = '      VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID   \n';
	const {guests} = await readGuestList(
		`${head}  100 a  running  2048  32.00 17\n${head}  101 b  running  512  0.00 18\n`,
	);
	t.deepEqual(
		guests.map(({name, memoryMib, diskMib}) => [name, memoryMib, diskMib]),
		[
			['a', 2048, 32 * 1024],
			['b', 512, undefined],
		],
	);
});

const sizesIn = async (content: string | Uint8Array) =>
	(await readGuestList(content)).guests.map(({name, memoryMib}) => [name, memoryMib / 1024]);

test('in a printed table, a name may have spaces, and in qm list it may push the other cells aside', async t => {
	t.deepEqual(
		await sizesIn(lines('Name      CPUs  Memory (GB)', 'Web 01    4     16', 'SQL 1     8     64')),
		[
			['Web 01', 16],
			['SQL 1', 64],
		],
	);
	const qmList = lines(
		'      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID',
		'       101 a-name-of-more-than-twenty-letters running    4096              32.00 17',
		'       102 VM 102               running    2048              32.00 18',
	);
	t.deepEqual(await sizesIn(qmList), [
		['a-name-of-more-than-twenty-letters', 4],
		['VM 102', 2],
	]);
});

test('a row of totals is left out in any language, above or below its rows', async t => {
	const guests = ['dc01,2,8', 'mail,4,32', 'sql,8,64'];
	const labels = [
		'Total (3 VMs)',
		'Production Total',
		'Gesamtergebnis',
		'Total général',
		'Razem',
		'Итого',
		'合計',
		'3',
		'',
	];
	for (const label of labels) {
		const total = `${label},14,104`;
		for (const rows of [
			[...guests, total],
			[total, ...guests],
		]) {
			t.deepEqual(
				await sizesIn(lines('Name,vCPU,RAM (GB)', ...rows)),
				[
					['dc01', 8],
					['mail', 32],
					['sql', 64],
				],
				total,
			);
		}
	}
	const grouped = 'Name,RAM GB\na,4\nb,16\nYhteensä,20\nc,8\nd,2\nYhteensä,10\nKaikki,30';
	t.like(await readGuestList(grouped), {leftOut: ['3 totals (Yhteensä, Yhteensä and Kaikki)']});
	t.deepEqual(await sizesIn('Group,Name,RAM GB\nx,a,4\nTotal,1,4'), [['a', 4]]);
});

test('a guest may be as large as those above it together', async t => {
	const lists = [
		'Name,vCPU,RAM GB\ndns,2,4\nweb,2,4\nmail,4,8',
		'Name,RAM GB\nDC01,4\nDC02,16\nSQL01,20',
		'Name,RAM GB\nPlex,4\nWiki,4\nMail,8\nShop,2',
		'Name,RAM GB,State\nPlex,4,on\nWiki,16,on\nMail,20,on',
		'Name,RAM GB,OS\nPlex,4,Debian\nWiki,16,Debian\nMail,20,Windows',
		'Name,RAM GB\ntotal-erp,4\nsummer,16',
	];
	for (const list of lists) {
		t.is((await sizesIn(list)).length, list.split('\n').length - 1, list);
	}
});

const VCENTER = lines(
	'VM,Powerstate,Memory,Datacenter,Cluster',
	'a,poweredOn,8192,Berlin,Production',
	'b,poweredOn,4096,Berlin,Production',
	'c,poweredOn,2048,Paris,Production',
	'd,poweredOn,4096,Berlin,DMZ',
	'e,poweredOff,4096,Berlin,DMZ',
	'f,poweredOn,4096,Berlin,',
);

test('of several clusters, only the chosen ones are read', async t => {
	const error = await t.throwsAsync(readGuestList(VCENTER), {instanceOf: RingproofError});
	t.like(error, {exitCode: EXIT.usage, problems: [{code: 'several-clusters'}]});
	t.regex(
		error.message,
		/Berlin\/Production \(2 guests, 12 GiB\), Paris\/Production .*DMZ .*none /,
	);
	const namesIn = async (...clusters: string[]) =>
		(await readGuestList(VCENTER, {clusters})).guests.map(({name}) => name).join('');
	t.is(await namesIn('DMZ', 'Paris/Production'), 'cd');
	t.is(await namesIn('all'), 'abcdf');
	await t.throwsAsync(namesIn('Test'), {message: /no running guest in `Test`.*DMZ/s});
	const asked = await readGuestList(VCENTER, {
		askClusters: async clusters => Promise.resolve(clusters.slice(0, 1).map(({name}) => name)),
	});
	t.like(asked, {
		clusters: ['Berlin/Production'],
		leftOut: ['3 other clusters (Paris/Production, DMZ and none)'],
	});
});

test('vSphere’s rules and disabled restarts are read', async t => {
	const {guests, rules} = await readGuestList(
		lines(
			'VM,Powerstate,Memory,HA Restart Priority,Cluster rule(s),Cluster rule name(s)',
			'dc1,poweredOn,4096,high,Anti Affinity,"DCs, apart"',
			'dc2,poweredOn,4096,high,Anti Affinity,"DCs, apart"',
			'app,poweredOn,4096,medium,"Affinity, Anti Affinity","ERP, Apps"',
			'db,poweredOn,4096,disabled,Affinity,ERP',
		),
	);
	t.deepEqual(rules, [
		{name: 'DCs, apart', keepsApart: true, guests: [0, 1]},
		{name: 'ERP', keepsApart: false, guests: [2, 3]},
		{name: 'Apps', keepsApart: true, guests: [2]},
	]);
	t.deepEqual(
		guests.map(({highlyAvailable}) => highlyAvailable),
		[undefined, undefined, undefined, false],
	);
});

test('every row that is left out is counted, and a paused guest is kept', async t => {
	const {guests, leftOut} = await readGuestList(
		[
			'VM,Powerstate,Template,SRM Placeholder,Memory',
			'a,poweredOn,False,False,4096',
			'b,paused,False,False,4096',
			'c,poweredOff,False,False,',
			'd,suspended,False,False,4096',
			'g,Offline,False,False,4096',
			'h,FALSCH,False,False,4096',
			'e,poweredOff,WAHR,False,4096',
			'f,poweredOff,False,True,4096',
			'vCLS-4c4c4544-0042,poweredOn,False,False,128',
		].join('\n'),
	);
	t.deepEqual(
		guests.map(({name}) => name),
		['a', 'b'],
	);
	t.deepEqual(leftOut, [
		'4 stopped guests (c, d, g and h)',
		'1 template (e)',
		'1 SRM placeholder (f)',
		'1 vCLS agent (vCLS-4c4c4544-0042)',
	]);
});

test('a column without a unit takes the only likely one, or gets a question', async t => {
	const memoryOf = async (figures: readonly number[], unit?: 'MiB' | 'GiB') => {
		const text = `Name,RAM\n${figures.map(figure => `a,${figure}`).join('\n')}`;
		const {guests} = await readGuestList(text, {askUnit: async () => Promise.resolve(unit)});
		return guests.map(({memoryMib}) => memoryMib);
	};
	t.deepEqual(await memoryOf([4, 64]), [4 * 1024, 64 * 1024]);
	t.deepEqual(await memoryOf([512, 8192]), [512, 8192]);
	t.deepEqual(await memoryOf([256, 512], 'MiB'), [256, 512]);
	t.deepEqual(await memoryOf([256, 512], 'GiB'), [256 * 1024, 512 * 1024]);
	await t.throwsAsync(memoryOf([256, 512]), {message: /may be MiB or GiB.*`RAM \(GiB\)`/});
});

test('each column that looks like a size and is not read is named', async t => {
	const list = await readGuestList(
		lines(
			'Name,RAM GB,RAM GB,Disk (GB),Data disk (GB),BackupGB,Archive,,Datastore,VLAN,Swap MB,Note,Note',
			'a,4,4,50,900,20,2 TB,1 TB,ssd1,10,0,x,y',
		),
	);
	t.deepEqual(list.unreadColumns, ['`Data disk (GB)`', '`BackupGB`', '`Archive`', 'column 8']);
	t.deepEqual(list.furtherDisks, ['`Data disk (GB)`']);
	t.like(await readGuestList(SAME_GUESTS.RVTools), {furtherDisks: []});
});

test('a unit may stand in the next cell', async t => {
	t.like(await readGuestList('Name,RAM GB,Disk,Unit\na,4,80,GB\nb,4,20,TB'), {
		guests: [{diskMib: 80 * 1024}, {diskMib: 20 * 1024 ** 2}],
	});
});

test('Proxmox VE lists only boot disks, and a total beside them counts instead', async t => {
	const lists = [
		['name,maxmem,disk,maxdisk\na,4 GiB,0 B,32 GiB', 32, true],
		['NAME,MEM(MB),BOOTDISK(GB)\na,4096,32', 32, true],
		['name,maxmem,maxdisk,Total disk (GiB)\na,4 GiB,32 GiB,900', 900, false],
		['Name,RAM GB,Disk GB\na,4,32', 32, false],
	] as const;
	for (const [text, gib, hasOnlyBootDisks] of lists) {
		t.like(await readGuestList(text), {guests: [{diskMib: gib * 1024}], hasOnlyBootDisks}, text);
	}
});

const MISTAKES = {
	'a word for a size': ['Name,RAM GB\na,4\n\nb,lots', 4, 2],
	'a guest without memory': ['Name,RAM GB\na,4\nb,', 3, 2],
	'a guest without a name': ['Name,RAM GB\na,4\n,8', 3, 1],
	'MiB below a heading in GB': ['Name,RAM GB\na,4\nb,8192', 3, 2],
	'GiB below a heading in MB': ['Name,RAM MB\na,4096\nb,8', 3, 2],
	'a negative size': ['Name,RAM GB\na,-4', 2, 2],
	'half a core': ['Name,RAM GB,CPUs\na,4,1.5', 2, 3],
	'a dot that may separate thousands': ['Name;RAM GB;Disk GB\na;4;8.192', 2, 3],
	'a decimal comma without quotes': ['Name,RAM GB\na,1,5', 2, 1],
	'a decimal comma before an empty cell': ['Name,RAM GB,vCPU,Notes\ndns,1,5,2,', 2, 1],
	'a missing cell': ['Name,vCPU,RAM GB,Disk GB\na,2,4,50\nb,8,100', 3, 1],
	'a long name that takes a tab': ['Name\t\tRAM GB\tDisk GB\na\t\t4\t50\nlong-name\t8\t100', 3, 1],
	'a row that is out of line': [
		'Name    CPUs  RAM GB\na       2     4\nWeb 01 new  8     64',
		3,
		1,
	],
	'a second table in another unit': [
		'Name,RAM GB,Disk GB\na,4,50\nName,RAM GB,Disk TB\nb,8,8',
		3,
		1,
	],
	'a state that is not known': ['Name,RAM GB,Status\na,4,running\nb,8,retired', 3, 3],
	'a row for several guests': ['Name,Qty,RAM GB\na,1,4\nweb,3,8', 3, 2],
	'two names in one cell': ['Name,RAM GB\nweb1 / web2,4', 2, 1],
	'a list of clusters': ['Name,NumHosts,TotalMemory\nProduction,4,524288', 2, 2],
	'a row that may be a total or a guest': ['Name,RAM GB\nPlex,4\nWiki,4\nRazem,8', 4, 1],
	'two tables side by side': ['Name,RAM GB,,Name,RAM GB\na,4,,b,96', 1, 4],
	'a second table below the first one’s end': ['Name,RAM GB,NAME,RAM GB\na,4,,\n,,b,96', 1, 3],
	'two disks with one heading': ['Name,RAM GB,Disk GB,Disk GB\na,4,50,900', 1, 4],
	'an open quotation mark': ['Name,RAM GB,Note\na,4,"open\nb,8,', 2, 1],
} as const;

for (const [mistake, [text, line, column]] of Object.entries(MISTAKES)) {
	test(`${mistake} is an error with its row and column`, async t => {
		const error = await t.throwsAsync(readGuestList(text, {file: 'a.csv'}), {
			instanceOf: RingproofError,
		});
		t.like(error, {
			exitCode: EXIT.invalidInput,
			problems: [{place: {file: 'a.csv', line, column}}],
		});
	});
}

test('a file that gives no draft is refused with its cause', async t => {
	const files = [
		['no-guest-list', 'Name,Host Mem\na,4 GB'],
		['no-guest-list', '[{"name": "a", "maxmem": 4294967296},'],
		['guest-count', 'Name,State,RAM GB\na,off,4'],
		['guest-count', `Name,RAM GB\n${'a,4\n'.repeat(1001)}`],
		['unreadable-workbook', fixture('rvtools.xlsx').subarray(0, 500)],
		['unreadable-workbook', zipSync({'content.xml': new Uint8Array(9)})],
		['unreadable-workbook', Uint8Array.of(208, 207, 17, 224, 161, 177, 26, 225)],
	] as const;
	for (const [code, content] of files) {
		t.like(await t.throwsAsync(readGuestList(content)), {problems: [{code}]});
	}
});
