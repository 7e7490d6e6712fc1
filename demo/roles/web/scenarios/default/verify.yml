- hosts: clients
  gather_facts: false
  tasks:
    - name: The page is served to others
      uri: {url: "http://web1:{{ web_port }}/", return_content: true}
      register: page
      until: page.content | default('') == "This is web1\n"
      retries: 5
      delay: 1
