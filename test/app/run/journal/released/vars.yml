api_token: hush-token
