# Recreates the fixtures of modules.yml before each first run. `generated` holds files that differ in every run, such as keys.
set -e
mkdir -p /srv/kplay-bench/generated
cd /srv/kplay-bench
printf 'auto lo\niface lo inet loopback\n' >interfaces
cp /etc/pam.d/su generated/pam
printf '<service><port>80</port></service>\n' >service.xml
printf 'all: built\nbuilt:\n\techo made >built\n' >Makefile
echo packed | gzip -n >packed.gz
echo message >message
ln -sf /bin/true tool
cp /bin/true pinger
truncate -s 16M generated/disk generated/parts
parted -s generated/parts mklabel msdos mkpart primary 1MiB 8MiB
git init --quiet generated/git
mkdir -p generated/repository/org/example/tool/1
echo jar >generated/repository/org/example/tool/1/tool-1.jar
echo 'SELECT 2;' >script.sql
su postgres -c 'psql --quiet --command="CREATE ROLE root SUPERUSER LOGIN"' 2>/dev/null || :
psql --quiet postgres <<'END' 2>/dev/null
DROP DATABASE IF EXISTS bench;
DROP ROLE IF EXISTS ops;
ALTER SYSTEM RESET work_mem;
END
redis-cli flushall >/dev/null
influx -execute 'DROP DATABASE bench; DROP USER bench' >/dev/null 2>&1 || :
ip netns delete bench 2>/dev/null || :
mkdir -p ~/.local/share/applications
printf '[Desktop Entry]\nType=Application\nName=kplay\nExec=true\nMimeType=x-scheme-handler/kplay\n' >~/.local/share/applications/kplay.desktop
