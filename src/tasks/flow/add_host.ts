import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { list, optional, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = z.looseObject({
  name: optional(str).describe('Host name, optionally with a port (`name:port`). All other arguments become host variables.'),
  groups: optional(list).describe('Groups to add the host to. Missing groups are created.'),
});

/** ansible.builtin.add_host. */
export const addHost = defineAction({
  name: 'add_host',
  aliases: { host: 'name', hostname: 'name', group: 'groups', groupname: 'groups' },
  summary: 'Add a host to the inventory for the rest of the run.',
  args,
  open: true,
  bypassHostLoop: true,
  run({ name: written, groups: params, _raw_params: text, ...rest }, { inventory }) {
    if (text !== undefined)
      throw new KplayError('E_ARGS', "Invalid raw parameters passed, requires a dictionary/mapping got a  <class 'str'>");
    if (written === undefined) throw new KplayError('E_ARGS', 'name, host or hostname needs to be provided');
    const groups = [...new Set(params)].map(group => group.trim()).filter(group => group !== '');
    const vars = rest as Fields;
    const { name, port, changed } = inventory.addHost({ name: written, groups, vars });
    const known = { ...vars, ...(port !== undefined && { ansible_ssh_port: port }) };
    return { changed, add_host: { host_name: name, groups, host_vars: known } };
  },
});
