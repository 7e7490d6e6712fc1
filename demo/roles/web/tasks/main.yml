- name: Create the document root
  file: {path: "{{ web_root }}", state: directory, mode: "0755"}
- name: Write the index page
  copy: {content: "This is {{ inventory_hostname }}\n", dest: "{{ web_root }}/index.html", mode: "0644"}
- name: Install the systemd unit
  template: {src: web.service.j2, dest: /etc/systemd/system/web.service, mode: "0644"}
  notify: Restart the server
- name: Start the web server
  systemd: {name: web, state: started, enabled: true}
