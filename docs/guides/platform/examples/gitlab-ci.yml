# .gitlab-ci.yml of the application. The runner is a shell runner on kplay's controller: it has root's key, so give it protected branches only.
stages: [build, sit, uat, prod]

default:
  tags: [kplay]
  before_script: [cd /srv/cluster]

workflow:
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

build:
  stage: build
  script: kplay run -i inventories/sit build.yaml -e "app=$CI_PROJECT_NAME" -e "version=$CI_COMMIT_SHORT_SHA" -e "source=$CI_PROJECT_DIR"

.deploy:
  resource_group: $CI_JOB_NAME
  script: kplay run -i "inventories/$CI_JOB_NAME" deploy.yaml -e "app=$CI_PROJECT_NAME" -e "version=$CI_COMMIT_SHORT_SHA" -e "deploy_by=$GITLAB_USER_LOGIN"

sit: { extends: .deploy, stage: sit }
uat: { extends: .deploy, stage: uat }
prod: { extends: .deploy, stage: prod, when: manual }
