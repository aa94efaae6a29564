import {Option} from 'commander';

export const runOption = (): Option => new Option('--run <run>', 'the lab, if there are several');
