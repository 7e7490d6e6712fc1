# Prints the state of a host: one line for each file, package and unit.
files() {
  find /etc /home /opt /root /srv /usr/local /var/spool/cron /var/www -xdev \
    \( -path /root/.ansible -o -path /root/.cache -o -path /etc/machine-id -o -name 'ssh_host_*' \) -prune -o "$@" 2>/dev/null
}
files -printf 'file %p %M %u:%g %l\n'
files -type f -exec sha256sum {} + | sed -E 's/^(\S+) +(.*)/file \2 \1/'
dpkg-query -W -f 'package ${Package} ${Version} ${db:Status-Abbrev}\n'
apt-mark showmanual | sed 's/^/package /; s/$/ is wanted/'
systemctl list-unit-files --no-legend --no-pager | awk '{ print "unit", $1, $2 }'
systemctl list-units --all --no-legend --no-pager --plain --type=service,socket,timer,path,mount | awk '{ print "unit", $1, $2, $3, $4 }'
