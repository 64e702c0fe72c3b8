folders: {accounts: {display-name: Accounts}}
